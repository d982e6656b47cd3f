package manifest

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// A bundle is a folder or an archive. It calls visit for each of its files, and can do so twice.
type bundle func(visit func(name string, open func() (io.ReadCloser, error)) error) error

// ReadFile reads a file or a pipe. If it is a tar or zip archive, ReadFile returns the YAML and
// JSON files in it. Nothing is written to disk.
func ReadFile(name string, r io.Reader, guard Guard) ([]Input, error) {
	if file, size, ok := regularFile(r); ok { // an archive may be larger than the limit: most of it is logs
		if archive := asArchive(name, io.NewSectionReader(file, 0, size)); archive != nil {
			return archive.read(name, "archive", guard)
		}
	}
	data, err := ReadAll(r, guard)
	if err != nil {
		return nil, err
	}
	if archive := asArchive(name, io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))); archive != nil {
		return archive.read(name, "archive", guard)
	}
	return []Input{{Name: name, Data: data, Guard: guard}}, nil
}

// ReadFolder reads the YAML and JSON files of a folder, and optionally those of its subfolders. It
// follows symbolic links.
func ReadFolder(folder string, isRecursive bool, guard Guard) ([]Input, error) {
	return folderBundle(folder, isRecursive, os.Stat).read(folder, "folder", guard)
}

// Files returns the names of the files that [ReadFolder] reads. Reading them reports the errors.
func Files(folder string, isRecursive bool) (names []string) {
	_ = folderBundle(folder, isRecursive, os.Stat)(func(name string, _ func() (io.ReadCloser, error)) error {
		if mayHaveObjects(name) {
			names = append(names, name)
		}
		return nil
	})
	return names
}

// folderBundle follows symbolic links if stat does. It enters each folder once.
func folderBundle(folder string, isRecursive bool, stat func(string) (fs.FileInfo, error)) bundle {
	return func(visit func(string, func() (io.ReadCloser, error)) error) error {
		isEntered := map[string]bool{}
		root := realPath(folder)
		var walk func(folder string) error
		walk = func(folder string) error {
			real := realPath(folder)
			isAbove := real != root && strings.HasPrefix(root, strings.TrimSuffix(real, separator)+separator)
			if isEntered[real] || isAbove { // a link that leads back
				return nil
			}
			isEntered[real] = true
			entries, err := os.ReadDir(folder)
			for i := 0; err == nil && i < len(entries); i++ {
				name := filepath.Join(folder, entries[i].Name())
				switch info, errStat := stat(name); {
				case errStat != nil:
					err = visit(name, func() (io.ReadCloser, error) { return io.NopCloser(failingReader{errBrokenLink}), nil })
				case info.IsDir() && isRecursive:
					err = walk(name)
				case info.Mode().IsRegular(): // a pipe would block
					err = visit(name, func() (io.ReadCloser, error) { return os.Open(name) })
				}
			}
			return err
		}
		return walk(folder)
	}
}

const separator = string(filepath.Separator)

var errBrokenLink = errors.New("the symbolic link leads to no file: correct or remove it")

// realPath returns the absolute path without symbolic links, as far as that can be found out.
func realPath(name string) string {
	if absolute, err := filepath.Abs(name); err == nil {
		name = absolute
	}
	if real, err := filepath.EvalSymlinks(name); err == nil {
		return real
	}
	return name
}

// asArchive returns nil if the data is no archive. The name of a file says too little.
func asArchive(name string, data *io.SectionReader) bundle {
	unpacked := func() (io.Reader, error) { return decompress(io.NewSectionReader(data, 0, data.Size())) }
	start := make([]byte, 512) // the first header of a tar archive
	if r, err := unpacked(); err == nil {
		_, _ = io.ReadFull(r, start) // a short file is no archive
	}
	switch {
	case bytes.HasPrefix(start, []byte("PK\x03\x04")):
		return func(visit func(string, func() (io.ReadCloser, error)) error) error {
			archive, err := zip.NewReader(data, data.Size())
			if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // the names are only shown
				return fmt.Errorf("%w: check whether the download is complete", err)
			}
			for _, file := range archive.File {
				if file.Mode().IsRegular() {
					if err := visit(name+"/"+strings.ReplaceAll(file.Name, `\`, "/"), file.Open); err != nil {
						return err
					}
				}
			}
			return nil
		}
	case bytes.HasPrefix(start[257:], []byte("ustar\x00")), bytes.HasPrefix(start[257:], []byte("ustar  \x00")):
		return func(visit func(string, func() (io.ReadCloser, error)) error) error {
			r, err := unpacked()
			for archive := tar.NewReader(r); err == nil; {
				var header *tar.Header
				if header, err = archive.Next(); err == io.EOF {
					return nil
				} else if err == nil && header.Typeflag == tar.TypeReg {
					err = visit(name+"/"+path.Clean(header.Name), func() (io.ReadCloser, error) { return io.NopCloser(archive), nil })
				}
			}
			return err
		}
	}
	return nil
}

// read returns the files that may contain objects. It goes through them twice: the first pass only
// counts their unpacked bytes, so that a bundle over the limit takes no memory.
func (b bundle) read(name, what string, guard Guard) (inputs []Input, err error) {
	total, sizes, damaged := int64(0), []int64{}, map[int]error{}
	err = b.each(func(_ string, r io.Reader) error {
		size, err := count(r, Limit-total)
		if err != nil && err != errTooLarge { // if the archive itself is damaged, its next file fails too
			damaged[len(sizes)], err = explainEOF(err), nil
		}
		total, sizes = total+size+perFile, append(sizes, size)
		return err
	})
	if err == nil && len(sizes) == 0 {
		err = fmt.Errorf("the %s contains no .yaml or .json file", what)
	}
	if err != nil {
		return nil, err
	}
	err = b.each(func(file string, r io.Reader) error {
		if len(inputs) == len(sizes) {
			return fmt.Errorf("the %s has changed while it was read", what)
		}
		if err := damaged[len(inputs)]; err != nil {
			inputs = append(inputs, Input{Name: file, Bundle: name, Err: err})
			return nil
		}
		data := guard.allocate(sizes[len(inputs)])
		inputs = append(inputs, Input{Name: file, Data: data, Guard: guard, Bundle: name})
		_, err := io.ReadFull(r, data)
		return err
	})
	return inputs, err
}

// perFile is about the memory that even an empty file takes.
const perFile = 1 << 10

// each calls visit with the unpacked content of each YAML and JSON file.
func (b bundle) each(visit func(name string, r io.Reader) error) error {
	err := b(func(name string, open func() (io.ReadCloser, error)) error {
		if !mayHaveObjects(name) {
			return nil
		}
		file, err := open()
		if err != nil {
			return err
		}
		defer file.Close()
		r, err := decompress(file)
		if err != nil {
			r = failingReader{err}
		}
		if err = visit(name, r); err != nil && err != errTooLarge {
			err = fmt.Errorf("%s: %w", name, err)
		}
		return err
	})
	return explainEOF(err)
}

// mayHaveObjects reports whether the name is that of a YAML or JSON file. macOS adds a file
// "._NAME" for the attributes of each file, and Emacs a link ".#NAME" for each open file.
func mayHaveObjects(name string) bool {
	base := strings.ToLower(filepath.Base(name))
	extension := path.Ext(strings.TrimSuffix(base, ".gz"))
	isAdded := strings.HasPrefix(base, "._") || strings.HasPrefix(base, ".#")
	return !isAdded && slices.Contains([]string{".yaml", ".yml", ".json"}, extension)
}

type failingReader struct{ err error }

func (r failingReader) Read([]byte) (int, error) { return 0, r.err }
