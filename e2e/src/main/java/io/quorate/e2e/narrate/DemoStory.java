package io.quorate.e2e.narrate;

import java.time.Duration;
import java.util.List;

/** What {@code e2e/demo} and {@code e2e/bench} can play. */
public interface DemoStory extends AutoCloseable {

    /** Plays all acts; what did not hold comes back, nothing if all did. */
    List<String> play();

    /** What {@link #costs} tells. */
    String costsAre();

    List<String> costs();

    /** How long after the start a group was first ready; zero where that says nothing. */
    default Duration firstReady() {
        return Duration.ZERO;
    }

    /** Prints the groups that have changed. A benchmark prints none. */
    default void look() {}

    /** What to try by hand when all acts are over. */
    List<String> toTry();

    @Override
    void close();

    /** Prepares the cluster for a user who keeps it running after the story. */
    default void recover() {}
}
