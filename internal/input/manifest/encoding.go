package manifest

import (
	"bytes"
	"encoding/binary"
	"unicode/utf16"
)

// Text returns the objects of an input as UTF-8 text.
func Text(data []byte, guard Guard) ([]byte, error) {
	data, err := decoded(data, guard)
	if err != nil {
		return nil, err
	}
	data = withPlainLines(withoutLogs(data))
	return withoutHelmReport(withoutTerminalText(withoutFence(data))), nil
}

// decoded returns an input as UTF-8 without a byte order mark. It may have been compressed, or
// saved by Windows PowerShell, which writes UTF-16.
func decoded(data []byte, guard Guard) ([]byte, error) {
	data, err := decompressAll(data, guard)
	if err != nil {
		return nil, err
	}
	var order binary.ByteOrder
	switch {
	case len(data) < 2:
	case data[0] == 0xff && data[1] == 0xfe, data[0] != 0 && data[1] == 0:
		order = binary.LittleEndian
	case data[0] == 0xfe && data[1] == 0xff, data[0] == 0 && data[1] != 0:
		order = binary.BigEndian
	}
	if order != nil {
		units := make([]uint16, len(data)/2)
		for i := range units {
			units[i] = order.Uint16(data[2*i:])
		}
		data = []byte(string(utf16.Decode(units)))
	}
	return bytes.TrimPrefix(data, []byte(byteOrderMark)), nil
}

const byteOrderMark = "\uFEFF"

// withPlainLines makes each line end with a newline, and begin with its text. YAML also takes a
// lone carriage return for the end of a line. Files that were joined each bring a byte order mark.
func withPlainLines(data []byte) []byte {
	if bytes.Count(data, []byte("\r")) != bytes.Count(data, []byte("\r\n")) {
		data = bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))
		data = bytes.ReplaceAll(data, []byte("\r"), []byte("\n"))
	}
	if bytes.Contains(data, []byte(byteOrderMark)) {
		data = bytes.ReplaceAll(data, []byte("\n"+byteOrderMark), []byte("\n"))
	}
	return data
}
