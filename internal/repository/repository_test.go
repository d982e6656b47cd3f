// Package repository has only tests, which read the whole repository: its layers, its manual, and
// the commands that users paste.
package repository

// root is where each test goes first. TestMain must not do that: go test would not learn which files
// the tests read, and would repeat a cached result after these files have changed.
const root = "../.."
