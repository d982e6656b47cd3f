keep: state=busy
growClaims: true
