//go:build !windows

package cli

import "os"

// followsEscapes reports whether a file is a terminal that can show colors and erase a line.
func followsEscapes(f *os.File) bool { return isTerminal(f) }
