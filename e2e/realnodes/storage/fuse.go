package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// A FUSE file system whose root is one regular file. The server runs outside the node and gets the connection from mountFile.
// Inside, it could be the last process of the node's mount namespace, and would then wait for itself while the kernel unmounts.
// It answers one request at a time, because only then does the asynchronous release of a file precede the next open.

// The opcodes, sizes and flags of include/uapi/linux/fuse.h, protocol 7.31.
const (
	fuseForget      = 2
	fuseGetattr     = 3
	fuseSetattr     = 4
	fuseOpen        = 14
	fuseRead        = 15
	fuseWrite       = 16
	fuseRelease     = 18
	fuseFsync       = 20
	fuseInit        = 26
	fuseInterrupt   = 36
	fuseIoctl       = 39
	fuseBatchForget = 42

	inHeaderSize  = 40
	outHeaderSize = 16
	writeInSize   = 40
	ioctlInSize   = 32
	ioctlOutSize  = 16
	maxWrite      = 128 << 10
	openDirectIO  = 1
)

const connectTimeout = 30 * time.Second

var native = binary.NativeEndian

// device is what a served file does. The caller's system call fails with an error that is a unix.Errno, and otherwise with EIO.
type device interface {
	size() int64
	open() error
	release()
	ReadAt(data []byte, offset int64) (int, error)
	WriteAt(data []byte, offset int64) (int, error)
	Sync() error
	ioctl(command uint32, argument []byte) ([]byte, error)
}

// mountFile mounts the file of the server at socket over path, which it creates if necessary.
func mountFile(socket, path string) error {
	server, err := dialWhenListening(socket)
	if err != nil {
		return err
	}
	defer server.Close()
	mountPoint, err := os.OpenFile(path, os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	defer mountPoint.Close()
	connection, err := unix.Open("/dev/fuse", unix.O_RDWR, 0)
	if err != nil {
		return fmt.Errorf("open /dev/fuse: %w", err)
	}
	options := fmt.Sprintf("fd=%d,rootmode=%o,user_id=0,group_id=0,allow_other", connection, unix.S_IFREG)
	if err := unix.Mount("quorate-test", path, "fuse", 0, options); err != nil {
		return fmt.Errorf("mount %s: %w", path, err)
	}
	_, _, err = server.WriteMsgUnix([]byte{0}, unix.UnixRights(connection), nil)
	return err
}

func dialWhenListening(socket string) (*net.UnixConn, error) {
	for deadline := time.Now().Add(connectTimeout); ; time.Sleep(5 * time.Millisecond) {
		server, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: socket})
		if err == nil || time.Now().After(deadline) {
			return server, err
		}
	}
}

// serveFile waits for one mountFile, and serves the file until it is unmounted.
func serveFile(socket string, file device) error {
	connection, err := receiveConnection(socket)
	if err != nil {
		return err
	}
	buffer := make([]byte, 2*maxWrite)
	for {
		length, err := unix.Read(connection, buffer)
		if err == nil {
			err = reply(connection, buffer[:length], file)
		}
		// ENOENT means that the caller was interrupted.
		if errors.Is(err, unix.ENODEV) {
			return nil
		} else if err != nil && !errors.Is(err, unix.EINTR) && !errors.Is(err, unix.ENOENT) {
			return err
		}
	}
}

func receiveConnection(socket string) (int, error) {
	if err := os.RemoveAll(socket); err != nil {
		return 0, err
	}
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: socket})
	if err != nil {
		return 0, err
	}
	defer listener.Close()
	client, err := listener.AcceptUnix()
	if err != nil {
		return 0, err
	}
	defer client.Close()
	control := make([]byte, unix.CmsgSpace(4))
	if _, _, _, _, err := client.ReadMsgUnix(make([]byte, 1), control); err != nil {
		return 0, err
	}
	return int(native.Uint32(control[unix.CmsgLen(0):])), nil
}

func reply(connection int, request []byte, file device) error {
	opcode := native.Uint32(request[4:])
	if opcode == fuseForget || opcode == fuseBatchForget || opcode == fuseInterrupt {
		return nil
	}
	body, err := answer(opcode, request[inHeaderSize:], file)
	var errno unix.Errno
	if err != nil {
		body = nil
		if !errors.As(err, &errno) {
			errno = unix.EIO
		}
	}
	header := words(outHeaderSize, uint32(outHeaderSize+len(body)), -uint32(errno))
	copy(header[8:], request[8:16])
	_, err = unix.Writev(connection, [][]byte{header, body})
	return err
}

func answer(opcode uint32, in []byte, file device) ([]byte, error) {
	switch opcode {
	case fuseInit:
		return words(64, 7, 31, 0, 0, 0, maxWrite), nil
	case fuseGetattr, fuseSetattr: // Like a device, the file ignores O_TRUNC.
		out := make([]byte, 104)
		native.PutUint64(out[16:], 1) // inode
		native.PutUint64(out[24:], uint64(file.size()))
		native.PutUint32(out[76:], unix.S_IFREG|0o600)
		native.PutUint32(out[80:], 1) // links
		return out, nil
	case fuseOpen:
		return words(16, 0, 0, openDirectIO), file.open()
	case fuseRelease:
		file.release()
		return nil, nil
	case fuseRead:
		out := make([]byte, native.Uint32(in[16:]))
		_, err := file.ReadAt(out, int64(native.Uint64(in[8:])))
		return out, err
	case fuseWrite:
		written, err := file.WriteAt(in[writeInSize:], int64(native.Uint64(in[8:])))
		return words(8, uint32(written)), err
	case fuseFsync:
		return nil, file.Sync()
	case fuseIoctl:
		out, err := file.ioctl(native.Uint32(in[12:]), in[ioctlInSize:])
		return append(make([]byte, ioctlOutSize), out...), err
	}
	return nil, unix.ENOSYS
}

// words returns a structure of the given size that begins with these fields.
func words(size int, fields ...uint32) []byte {
	out := make([]byte, size)
	for i, field := range fields {
		native.PutUint32(out[4*i:], field)
	}
	return out
}
