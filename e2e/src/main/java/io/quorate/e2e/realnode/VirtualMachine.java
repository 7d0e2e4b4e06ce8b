package io.quorate.e2e.realnode;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.process.Unmet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * What a virtual machine begins with.
 *
 * @param first
 *            the files that it has before those of this machine
 */
public record VirtualMachine(Path kernel, Path first) {
    private static final String QEMU = "qemu-system-x86_64";

    /** Of a hundredth of a second, in microseconds: its clock runs 1 % slow. */
    private static final int TICK = 9900;

    /** So much its clock is wrong. */
    private static final Duration AHEAD = Duration.ofHours(1);

    /**
     * Fetches Debian's kernel into the cache where it is missing.
     *
     * @throws Unmet
     *             when this machine has no qemu, or no Debian packages
     */
    public static VirtualMachine ready() {
        if (NodePrograms.onPath(QEMU).isEmpty()) {
            throw new Unmet("a virtual machine needs " + QEMU + ": install qemu-system-x86");
        }
        var source = Binaries.source().resolveSibling("realnodes").resolve("machine");
        var dir = Binaries.cache().resolve("machine");
        try {
            // The last that is put there.
            var made = dir.resolve("make.sh");
            if (!Files.exists(made) || Files.mismatch(made, source.resolve("make.sh")) >= 0) {
                Files.createDirectories(dir);
                Command.run(List.of("/bin/sh", source.resolve("make.sh").toString(), dir.toString()), Map.of());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (CommandFailed e) {
            throw new Unmet("a virtual machine needs a kernel from Debian's packages: " + e.getMessage());
        }
        return new VirtualMachine(dir.resolve("kernel"), dir.resolve("first.gz"));
    }

    /**
     * How it is started. Emulated, strings that are copied by one instruction are copied byte by byte: so it has none.
     *
     * @param folder
     *            that it shares with this machine, whose other files it can only read
     * @param begin
     *            the script that it runs
     * @param log
     *            the folder for what its kernel says
     * @param monitor
     *            a socket for commands
     */
    List<String> command(Path folder, Path begin, Path disk, Path log, Path monitor, String link, String address) {
        return List.of(QEMU, "-accel", "tcg,thread=multi", "-cpu", "max,-erms,-fsrm", "-smp", "2", "-m", "2560",
                "-display", "none", "-no-reboot", "-serial", "file:" + log.resolve("console.log"), "-monitor",
                "unix:" + monitor + ",server=on,wait=off", "-rtc",
                "base=" + LocalDateTime.now(ZoneOffset.UTC).plus(AHEAD).truncatedTo(ChronoUnit.SECONDS), "-kernel",
                kernel.toString(), "-initrd", first.toString(),
                "-append",
                "console=ttyS0 quiet panic=-1 mitigations=off clearcpuid=112 transparent_hugepage=never tick="
                        + TICK + " folder=" + folder + " begin=" + begin,
                "-fsdev", "local,id=host,path=/,security_model=none,readonly=on,multidevs=remap",
                "-device", "virtio-9p-pci,fsdev=host,mount_tag=host",
                "-fsdev", "local,id=folder,path=" + folder + ",security_model=passthrough,multidevs=remap",
                "-device", "virtio-9p-pci,fsdev=folder,mount_tag=folder",
                "-drive", "file=" + disk + ",format=raw,if=virtio,cache=unsafe",
                "-netdev", "tap,id=net,ifname=" + link + ",script=no,downscript=no",
                "-device", "virtio-net-pci,netdev=net,mac=" + address);
    }
}
