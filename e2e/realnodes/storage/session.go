package main

import (
	"os"

	"golang.org/x/sys/unix"
)

// session is one node's connection to the image, as to an iSCSI target. The node's requests wait while this process is stopped,
// and fail once it has ended.
type session struct {
	*os.File
	bytes int64
}

func serveSession(socket, image string) error {
	file, err := os.OpenFile(image, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	return serveFile(socket, session{file, info.Size()})
}

func (s session) size() int64 { return s.bytes }

func (session) open() error { return nil }

func (session) release() {}

func (session) ioctl(uint32, []byte) ([]byte, error) { return nil, unix.ENOTTY }
