package cli

import (
	"os"
	"syscall"
)

// followsEscapes asks the console, since the classic one prints escape sequences as text.
func followsEscapes(f *os.File) bool {
	const virtualTerminalProcessing = 4
	var mode uint32
	return syscall.GetConsoleMode(syscall.Handle(f.Fd()), &mode) == nil && mode&virtualTerminalProcessing != 0
}
