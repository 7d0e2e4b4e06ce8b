package io.quorate.agent.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.sampling.Tags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flushes a real file system on a loop device that the test creates. */
@Tag(Tags.ROOT)
class FileSystemFlushKernelTest {

    @TempDir
    Path dir;

    private final Deque<Path> mounted = new ArrayDeque<>();

    private Mount mountNew(String type, String name) throws IOException, InterruptedException {
        var image = dir.resolve(name + ".img");
        // XFS has a minimum size.
        run("truncate", "--size=300M", image.toString());
        run("mkfs." + type, "-q", image.toString());
        return mount(image, Files.createDirectory(dir.resolve(name)));
    }

    private Mount mount(Path image, Path point) throws IOException, InterruptedException {
        run("mount", "-o", "loop", image.toString(), point.toString());
        mounted.push(point);
        return Mount.read(Path.of("/proc/self/mountinfo"), "", mount -> mount.point().equals(point.toString()))
                .getFirst();
    }

    @AfterEach
    void unmountAll() throws IOException, InterruptedException {
        while (!mounted.isEmpty()) {
            run("umount", mounted.pop().toString());
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void the_data_is_written_and_not_even_the_unmount_writes_again(String type)
            throws IOException, InterruptedException {
        var mount = mountNew(type, "data");
        var file = Files.writeString(dir.resolve("data/row"), "acknowledged");

        assertThat(FileSystemFlush.flush(mount)).isTrue();

        run("cp", "--sparse=always", dir.resolve("data.img").toString(), dir.resolve("flushed.img").toString());
        assertThatThrownBy(() -> Files.writeString(file, "late")).isInstanceOf(IOException.class);
        unmountAll();
        assertThat(Files.mismatch(dir.resolve("data.img"), dir.resolve("flushed.img"))).isEqualTo(-1);
        var _ = mount(dir.resolve("data.img"), dir.resolve("data"));
        assertThat(file).hasContent("acknowledged");
    }

    @Test
    void a_file_that_is_open_for_writing_postpones_the_flush() throws IOException, InterruptedException {
        var mount = mountNew("ext4", "data");

        try (var _ = Files.newOutputStream(dir.resolve("data/row"))) {
            assertThat(FileSystemFlush.flush(mount)).isFalse();
        }

        assertThat(FileSystemFlush.flush(mount)).isTrue();
    }

    @Test
    void the_file_system_below_a_volume_that_was_just_unmounted_is_left_alone()
            throws IOException, InterruptedException {
        var _ = mountNew("ext4", "node");
        var volume = mountNew("ext4", "node/volume");
        run("umount", mounted.pop().toString());

        assertThat(FileSystemFlush.flush(volume)).isFalse();

        assertThat(Files.writeString(dir.resolve("node/file"), "still writable")).exists();
    }
}
