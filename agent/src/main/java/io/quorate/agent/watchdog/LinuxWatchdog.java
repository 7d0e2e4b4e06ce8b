package io.quorate.agent.watchdog;

import io.quorate.agent.host.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A watchdog device of Linux; see Documentation/watchdog/watchdog-api.rst in its sources. Not thread-safe. */
final class LinuxWatchdog implements WatchdogDevice {

    private static final long WDIOC_GETSUPPORT = 0x80285700L;
    private static final long WDIOC_SETOPTIONS = 0x80045704L;
    private static final long WDIOC_KEEPALIVE = 0x80045705L;
    private static final long WDIOC_SETTIMEOUT = 0xC0045706L;
    private static final long WDIOC_GETTIMEOUT = 0x80045707L;
    private static final int WDIOF_MAGICCLOSE = 0x0100;
    private static final int WDIOS_DISABLECARD = 1;
    /** The size of {@code struct watchdog_info}, whose first member has the options. */
    private static final int INFO_INTEGERS = 10;
    private static final int CLOSED = -1;

    private final Path hostRoot;
    private final Path device;
    private int descriptor = CLOSED;
    /** The timeout that the open device is known to keep, or zero. */
    private Duration verified = Duration.ZERO;

    /**
     * @param hostRoot where this process sees the node's root directory. A device that appears later is then found too
     * @param device its absolute path on the node
     */
    LinuxWatchdog(Path hostRoot, Path device) {
        this.hostRoot = hostRoot;
        this.device = device;
    }

    @Override
    public void feed(Duration timeout) throws IOException {
        if (descriptor == CLOSED) {
            open();
        }
        try {
            Libc.ioctl(descriptor, WDIOC_KEEPALIVE, 0);
        } catch (Libc.Failure e) {
            throw problem("cannot be fed (" + e.getMessage() + ")");
        }
        if (!verified.equals(timeout)) {
            setTimeout(timeout);
        }
    }

    private void open() throws IOException {
        if (cannotBeStopped()) {
            throw problem("cannot be stopped once it has started; load its driver with nowayout=0");
        }
        int opened;
        try {
            opened = Libc.open(hostRoot + device.toString(), Libc.O_WRONLY);
        } catch (Libc.Failure e) {
            throw problem(e.errno() == Libc.EBUSY
                    ? "is in use; stop the other user, such as systemd's RuntimeWatchdogSec, or choose another device"
                    : "cannot be opened (" + e.getMessage() + "); load a driver, for example with modprobe softdog");
        }
        // Nothing is written before the device has proved to be a watchdog, because a wrong path could name a disk.
        if (!supportsMagicClose(opened)) {
            Libc.call("close", opened);
            throw problem("is not a watchdog that keeps running if its process dies; choose another device");
        }
        descriptor = opened;
    }

    private static boolean supportsMagicClose(int opened) {
        try {
            return (Libc.ioctl(opened, WDIOC_GETSUPPORT, new int[INFO_INTEGERS])[0] & WDIOF_MAGICCLOSE) != 0;
        } catch (Libc.Failure _) {
            return false;
        }
    }

    /** Such a device would reset the node when the agents are removed. Not every kernel shows this. */
    private boolean cannotBeStopped() {
        var name = device.getFileName().toString();
        try {
            return Files.readString(
                    hostRoot.resolve("sys/class/watchdog").resolve(name.equals("watchdog") ? "watchdog0" : name)
                            .resolve("nowayout"))
                    .startsWith("1");
        } catch (IOException _) {
            return false;
        }
    }

    /** Hardware may round the timeout up. */
    private void setTimeout(Duration timeout) throws IOException {
        verified = Duration.ZERO;
        var remedy = "; choose another device, or a longer agent.watchdog.timeout";
        int actual;
        try {
            Libc.ioctl(descriptor, WDIOC_SETTIMEOUT, (int) timeout.toSeconds());
            actual = Libc.ioctl(descriptor, WDIOC_GETTIMEOUT, 0)[0];
        } catch (Libc.Failure e) {
            throw problem("rejects a timeout of " + timeout.toSeconds() + "s (" + e.getMessage() + ")" + remedy);
        }
        if (actual > timeout.toSeconds()) {
            throw problem("has a timeout of " + actual + "s instead of " + timeout.toSeconds() + "s" + remedy);
        }
        verified = timeout;
    }

    @Override
    public void disarm() throws IOException {
        if (descriptor == CLOSED) {
            return;
        }
        try (var memory = Arena.ofConfined()) {
            // Unlike the close, this reports a device that cannot be stopped. That one stays open, and is fed again.
            Libc.ioctl(descriptor, WDIOC_SETOPTIONS, WDIOS_DISABLECARD);
            Libc.call("write", descriptor, memory.allocateFrom("V").address(), 1);
        } catch (Libc.Failure e) {
            throw problem("cannot be stopped (" + e.getMessage()
                    + "), and resets the node when the guard exits; load its driver with nowayout=0");
        }
        handOver();
    }

    @Override
    public void handOver() throws IOException {
        var open = descriptor;
        descriptor = CLOSED;
        verified = Duration.ZERO;
        if (open != CLOSED) {
            Libc.call("close", open);
        }
    }

    private IOException problem(String what) { return new IOException(device + " " + what); }
}
