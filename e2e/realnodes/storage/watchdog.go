package main

import (
	"bytes"
	"fmt"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// exitExpired is the exit code that tells TestWatchdog to reset the node.
	exitExpired = 3
	// The default and the maximum of softdog.
	defaultTimeoutSeconds = 60
	maxTimeoutSeconds     = 65535
	watchdogInfoSize      = 40
)

// watchdog follows drivers/watchdog/watchdog_dev.c for a driver with the magic close feature. It prints each change of its state,
// and ends this process when it expires.
type watchdog struct {
	timeoutSeconds uint32
	isOpen         bool
	// sawMagic says whether the last write contained a V.
	sawMagic bool
	// timer is nil while the watchdog is disarmed.
	timer *time.Timer
}

func serveWatchdog(socket string) error {
	report("disarmed")
	return serveFile(socket, &watchdog{timeoutSeconds: defaultTimeoutSeconds})
}

func report(state string) { fmt.Println(time.Now().UTC().Format(time.RFC3339Nano), state) }

func (w *watchdog) timeout() time.Duration { return time.Duration(w.timeoutSeconds) * time.Second }

func (w *watchdog) feed() {
	if w.timer != nil {
		w.timer.Reset(w.timeout())
	}
}

func (w *watchdog) disarm() {
	if w.timer != nil {
		w.timer.Stop()
		w.timer = nil
		report("disarmed")
	}
}

func (w *watchdog) open() error {
	if w.isOpen {
		return unix.EBUSY
	}
	w.isOpen = true
	if w.timer == nil {
		w.timer = time.AfterFunc(w.timeout(), func() {
			report("expired")
			os.Exit(exitExpired)
		})
		report("armed")
	}
	w.feed()
	return nil
}

func (w *watchdog) release() {
	if w.sawMagic {
		w.disarm()
	}
	w.feed()
	w.isOpen, w.sawMagic = false, false
}

func (w *watchdog) WriteAt(data []byte, _ int64) (int, error) {
	w.sawMagic = bytes.ContainsRune(data, 'V')
	w.feed()
	return len(data), nil
}

func (w *watchdog) ioctl(command uint32, argument []byte) ([]byte, error) {
	switch command {
	case unix.WDIOC_GETSUPPORT:
		info := words(watchdogInfoSize, unix.WDIOF_SETTIMEOUT|unix.WDIOF_MAGICCLOSE|unix.WDIOF_KEEPALIVEPING)
		copy(info[8:], "Quorate test watchdog")
		return info, nil
	case unix.WDIOC_SETTIMEOUT:
		seconds := native.Uint32(argument)
		if seconds < 1 || seconds > maxTimeoutSeconds {
			return nil, unix.EINVAL
		}
		w.timeoutSeconds = seconds
		w.feed()
		return words(4, seconds), nil
	case unix.WDIOC_GETTIMEOUT:
		return words(4, w.timeoutSeconds), nil
	case unix.WDIOC_KEEPALIVE:
		w.feed()
		return nil, nil
	case unix.WDIOC_SETOPTIONS:
		// This command is declared as a read, so FUSE does not deliver its argument. The guard only sends WDIOS_DISABLECARD.
		w.disarm()
		return nil, nil
	}
	return nil, unix.ENOTTY
}

func (*watchdog) size() int64 { return 0 }

func (*watchdog) ReadAt([]byte, int64) (int, error) { return 0, unix.EINVAL }

func (*watchdog) Sync() error { return unix.EINVAL }
