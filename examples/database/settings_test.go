package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"flag"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// These tests take the settings for PostgreSQL from the package comment.

var pgBouncer = flag.String("pgbouncer", "", "the `program` PgBouncer, to run in front of the server of -postgresql")

// newRole returns the access to a new role with the advised timeout, and with a schema of its name.
func newRole(t *testing.T) *pgx.ConnConfig {
	if *postgreSQL == "" {
		t.Skip("it needs -postgresql")
	}
	config, err := pgx.ParseConfig(*postgreSQL)
	check(t, err)
	config.User, config.Password = newLocation(t), rand.Text()
	owner := connect(t, config.User)
	execute(t, owner, fmt.Sprintf(`CREATE ROLE %s LOGIN PASSWORD '%s'; GRANT ALL ON SCHEMA %[1]s TO %[1]s`,
		config.User, config.Password))
	t.Cleanup(func() { execute(t, owner, fmt.Sprintf(`DROP OWNED BY %s; DROP ROLE %[1]s`, config.User)) })
	execute(t, owner, strings.Replace(advised(t, `ALTER ROLE .*`), "NAME", config.User, 1))
	return config
}

// connectAsAdvised returns when the advised address works for these hosts and ports.
func connectAsAdvised(t *testing.T, role *pgx.ConnConfig, hosts, ports string, settings ...string) *sql.DB {
	access := url.Values{"host": {hosts}, "port": {ports}, "user": {role.User}, "password": {role.Password}}
	settings = append(settings, advised(t, `connect_timeout=\S+`), access.Encode())
	db, err := sql.Open("pgx", "postgres:///"+role.Database+"?"+strings.Join(settings, "&"))
	check(t, err)
	t.Cleanup(func() { check(t, db.Close()) })

	ctx, cancel := context.WithTimeout(t.Context(), saveTimeout)
	defer cancel()
	for err := db.PingContext(ctx); err != nil; err = db.PingContext(ctx) {
		if ctx.Err() != nil {
			t.Fatal(err)
		}
		time.Sleep(100 * time.Millisecond) // PgBouncer may still be starting
	}
	if timeout := query(t, db, `SHOW idle_in_transaction_session_timeout`); timeout != "30s" {
		t.Errorf("an idle transaction has the timeout %s, want 30s", timeout)
	}
	return db
}

func TestSettingsSkipAServerThatHangs(t *testing.T) {
	role := newRole(t)
	hung, err := net.Listen("tcp", "127.0.0.1:0") // it never answers
	check(t, err)
	defer hung.Close()
	ports := fmt.Sprintf("%d,%d", hung.Addr().(*net.TCPAddr).Port, role.Port)
	saveAndCompare(t, startWithPods(t, connectAsAdvised(t, role, "127.0.0.1,"+role.Host, ports)))
}

func TestSettingsWorkBehindPgBouncer(t *testing.T) {
	if *pgBouncer == "" {
		t.Skip("it needs -postgresql and -pgbouncer")
	}
	for _, mode := range []string{"session", "transaction"} {
		t.Run(mode, func(t *testing.T) {
			role := newRole(t)
			folder := startPgBouncer(t, role, mode)
			db := connectAsAdvised(t, role, folder, "6432", advised(t, `default_query_exec_mode=\w+`))
			db.SetMaxIdleConns(0) // each save is a new client, as after the lifetime of a connection
			h := start(t, db)
			for _, value := range []string{"1", `quotes ' " and \`} {
				apply(t, h, configMap("a", value))
				saveAndCompare(t, h)
			}
		})
	}
}

// startPgBouncer returns the folder of its socket. It listens on no port.
func startPgBouncer(t *testing.T, role *pgx.ConnConfig, mode string) (folder string) {
	folder, err := os.MkdirTemp("", "pgbouncer") // the path of a socket has to be short
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(folder)) })
	const settings = `[databases]
* = host=%s port=%d user=%s password=%s
[pgbouncer]
auth_type = any
unix_socket_dir = %s
pool_mode = %s
%s
`
	file := filepath.Join(folder, "pgbouncer.ini")
	lifetime := advised(t, `server_lifetime = \d+`)
	text := fmt.Appendf(nil, settings, role.Host, role.Port, role.User, role.Password, folder, mode, lifetime)
	check(t, os.WriteFile(file, text, 0o600))

	cmd := exec.CommandContext(t.Context(), *pgBouncer, "--quiet", file)
	if os.Getuid() == 0 { // PgBouncer refuses to run as root
		check(t, exec.Command("chown", "-R", "nobody", folder).Run())
		cmd.Args = append(cmd.Args, "--user", "nobody")
	}
	check(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test has killed it
	return folder
}
