package io.quorate.e2e.realnode;

import io.quorate.e2e.binaries.DebianPackages;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The boot files and the size of a QEMU virtual machine.
 *
 * @param initrd the initial RAM disk, which the guest uses until it has mounted the host's file system
 */
public record VirtualMachine(Path kernel, Path initrd, int cpus) {
    /** The guest's init. It runs from the host's file system. */
    static final Path SYSTEMD = Path.of("/lib/systemd/systemd");
    private static final String QEMU = "qemu-system-x86_64";

    /** The length of the kernel's 10 ms tick, in microseconds. It makes the guest's clock run 1 % slow. */
    private static final int TICK_MICROS = 9900;

    /** How far the guest's clock is ahead of the host's. */
    private static final Duration CLOCK_OFFSET = Duration.ofHours(1);

    /**
     * Downloads Debian's kernel into the cache, unless it is there already.
     *
     * @throws Unmet if QEMU or systemd is not installed or the Debian packages are unavailable
     */
    public static VirtualMachine prepare() {
        if (Command.onPath(QEMU).isEmpty()) {
            throw new Unmet("a virtual machine needs " + QEMU + ": install qemu-system-x86");
        }
        if (!Files.isExecutable(SYSTEMD)) {
            throw new Unmet("a virtual machine needs " + SYSTEMD + ": install systemd");
        }
        var dir = DebianPackages.unpack("machine");
        return new VirtualMachine(dir.resolve("kernel"), dir.resolve("first.gz"), 2);
    }

    /** On a busy host, one CPU is faster than two, which spend much of their time waiting for each other. */
    public VirtualMachine withOneCpu() {
        return new VirtualMachine(kernel, initrd, 1);
    }

    /**
     * Returns the QEMU command line. It disables the CPU's fast string instructions, which QEMU emulates byte by byte,
     * and five-level paging, which makes each TLB miss slower.
     *
     * @param sharedDir the host directory that the guest can write; the rest of the host is read-only
     * @param startScript the script that the guest runs after it has booted
     * @param log the directory for the guest's console log
     * @param monitor the socket of the QEMU monitor
     */
    List<String> command(Path sharedDir, Path startScript, Path disk, Path log, Path monitor, String tapDevice,
            String macAddress) {
        return List.of(QEMU, "-accel", "tcg,thread=multi", "-cpu", "max,-erms,-fsrm,-la57", "-smp",
                String.valueOf(cpus), "-m", "2560",
                "-display", "none", "-no-reboot", "-serial", "file:" + log.resolve("console.log"), "-monitor",
                "unix:" + monitor + ",server=on,wait=off", "-rtc",
                "base=" + LocalDateTime.now(ZoneOffset.UTC).plus(CLOCK_OFFSET).truncatedTo(ChronoUnit.SECONDS)
                        .format(DateTimeFormatter.ISO_LOCAL_DATE_TIME),
                "-kernel",
                kernel.toString(), "-initrd", initrd.toString(),
                "-append",
                "console=ttyS0 quiet panic=-1 mitigations=off clearcpuid=112 transparent_hugepage=never tick="
                        + TICK_MICROS + " folder=" + sharedDir + " begin=" + startScript,
                "-fsdev", "local,id=host,path=/,security_model=none,readonly=on,multidevs=remap",
                "-device", "virtio-9p-pci,fsdev=host,mount_tag=host",
                "-fsdev", "local,id=folder,path=" + sharedDir + ",security_model=passthrough,multidevs=remap",
                "-device", "virtio-9p-pci,fsdev=folder,mount_tag=folder",
                "-drive", "file=" + disk + ",format=raw,if=virtio,cache=unsafe",
                "-netdev", "tap,id=net,ifname=" + tapDevice + ",script=no,downscript=no",
                "-device", "virtio-net-pci,netdev=net,mac=" + macAddress);
    }
}
