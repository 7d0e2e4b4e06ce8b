package io.quorate.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

    @TempDir
    Path dir;

    @Test
    void an_open_reader_sees_the_whole_old_content() throws IOException {
        var file = dir.resolve("vote");
        AtomicFile.write(file, "old");

        try (var reader = Files.newBufferedReader(file)) {
            AtomicFile.write(file, "new");

            assertThat(reader.readLine()).isEqualTo("old");
        }
        assertThat(file).hasContent("new");
    }

    @Test
    void the_remains_of_an_interrupted_write_do_not_reach_the_file() throws IOException {
        Files.writeString(dir.resolve("vote.half"), "a longer text");

        AtomicFile.write(dir.resolve("vote"), "new");

        assertThat(dir.resolve("vote")).hasContent("new");
    }

    /** Only a power failure would reveal a missing fsync, so the test observes the calls with the JDK Flight Recorder. */
    @Test
    void a_write_fsyncs_the_file_and_then_the_directory_and_a_deletion_fsyncs_the_directory() throws IOException {
        var events = dir.resolve("events.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            AtomicFile.write(dir.resolve("vote"), "new");
            AtomicFile.delete(dir.resolve("vote"));
            recording.stop();
            recording.dump(events);
        }

        var fsynced = RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime)).map(event -> event.getString("path"))
                .filter(path -> path != null && path.startsWith(dir.toString()));
        assertThat(fsynced).containsExactly(dir + "/vote.half", dir.toString(), dir.toString());
    }

    @Test
    void only_the_owner_can_read_a_written_file() throws IOException {
        AtomicFile.write(dir.resolve("key"), "secret");

        assertThat(Files.getPosixFilePermissions(dir.resolve("key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
