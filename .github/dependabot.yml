version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    groups:
      actions: {patterns: ["*"]}

  # Each higher requirement forces an upgrade on all modules that import kubeplan. So Go modules
  # get only security updates, and the lowest versions of Kubernetes are raised by hand.
  - package-ecosystem: gomod
    directories: ["/", "/**/*"]
    schedule: {interval: weekly}
    open-pull-requests-limit: 0 # this does not limit security updates
    ignore:
      - dependency-name: k8s.io/*
      - dependency-name: sigs.k8s.io/*
    groups:
      security:
        applies-to: security-updates
        patterns: ["*"]
