package io.quorate.agent.watchdog;

import java.io.IOException;
import java.time.Duration;

/** A timer that resets the node unless it is fed. The messages of its exceptions are shown to users. */
interface WatchdogDevice {

    /** Starts the timer if necessary, and restarts it. On return, its timeout is at most the given one. */
    void feed(Duration timeout) throws IOException;

    /** Stops the timer, and frees the device for other processes. Does nothing unless this process has fed it. */
    void disarm() throws IOException;

    /** Frees the device and leaves the timer running. That feeds it once more. */
    void handOver() throws IOException;
}
