package manifest

import (
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
)

// Limit is the most bytes that an input may have, also once it is unpacked. The largest clusters
// have some hundred megabytes.
const Limit = 1 << 30

var errTooLarge = errors.New("the input is larger than the limit of 1 GiB: save fewer namespaces or kinds")

// A Guard is called before an input takes a large block of memory at once. With it, a program can
// end with a clear message if that memory is not available. A Guard may be nil.
type Guard func(bytes int64)

func (g Guard) announce(size int64) {
	if g != nil {
		g(size)
	}
}

func (g Guard) allocate(size int64) []byte {
	g.announce(size)
	return make([]byte, size)
}

// ReadAll reads an input up to the limit. The indentation of JSON does not count. Another file that
// is too large takes no memory.
func ReadAll(r io.Reader, guard Guard) ([]byte, error) {
	_, size, _ := regularFile(r)
	r = withoutIndentation(bufio.NewReaderSize(r, 64<<10))
	first := int64(4 << 10)
	if _, isAsItIs := r.(*bufio.Reader); isAsItIs && size > Limit {
		return nil, errTooLarge
	} else if isAsItIs {
		first += size // one chunk needs no copy
	}
	var chunks [][]byte
	for total, next := 0, first; total <= Limit; next = min(2*next, 1<<20) {
		chunk := guard.allocate(next)
		n, err := io.ReadFull(r, chunk)
		chunks, total = append(chunks, chunk[:n]), total+n
		switch {
		case err == nil || total > Limit:
		case err != io.EOF && err != io.ErrUnexpectedEOF:
			return nil, err
		case len(chunks) == 1:
			return chunks[0], nil
		default:
			guard.announce(int64(total))
			return bytes.Join(chunks, nil), nil
		}
	}
	return nil, errTooLarge
}

func regularFile(r io.Reader) (file *os.File, size int64, ok bool) {
	if file, ok := r.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			return file, info.Size(), true
		}
	}
	return nil, 0, false
}

// count returns the length of a stream without keeping it.
func count(r io.Reader, limit int64) (int64, error) {
	size, err := io.Copy(io.Discard, io.LimitReader(r, limit+1))
	if size > limit {
		return size, errTooLarge
	}
	return size, err
}

// compressions are known by their first bytes. Those without a reader are not in Go's standard
// library.
var compressions = []struct {
	name, magic string
	reader      func(io.Reader) (io.Reader, error)
}{
	{"gzip", "\x1f\x8b", func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) }},
	{"bzip2", "BZh", func(r io.Reader) (io.Reader, error) { return bzip2.NewReader(r), nil }},
	{"xz", "\xfd7zXZ\x00", nil},
	{"zstd", "\x28\xb5\x2f\xfd", nil},
	{"7-Zip", "7z\xbc\xaf\x27\x1c", nil},
	{"RAR", "Rar!\x1a\x07", nil},
}

// decompress returns the content of a stream that may be compressed. A stream that is not
// compressed comes back as a *bufio.Reader.
func decompress(r io.Reader) (io.Reader, error) {
	buffered := bufio.NewReader(r)
	for _, c := range compressions {
		switch start, _ := buffered.Peek(len(c.magic)); {
		case string(start) != c.magic:
		case c.reader == nil:
			return nil, fmt.Errorf("the file is compressed with %s: unpack it first", c.name)
		default:
			return c.reader(buffered)
		}
	}
	return buffered, nil
}

// decompressAll reads compressed data twice: first it only counts, so that data over the limit
// takes no memory.
func decompressAll(data []byte, guard Guard) ([]byte, error) {
	r, err := decompress(bytes.NewReader(data))
	if _, isPlain := r.(*bufio.Reader); isPlain || err != nil {
		return data, explainEOF(err)
	}
	size, err := count(r, Limit)
	if err != nil {
		return nil, explainEOF(err)
	}
	r, _ = decompress(bytes.NewReader(data)) // it has worked once
	data = guard.allocate(size)
	_, err = io.ReadFull(r, data)
	return data, err
}

func explainEOF(err error) error {
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: the file was cut off, save it again", err)
	}
	return err
}
