package io.quorate.agent;

import io.quorate.log.Log;
import io.quorate.version.Version;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent's process. */
public final class Main {

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    /** Runs until it is told to stop; settings come from environment variables {@code QUORATE_*}. */
    public static void main(String[] args) {
        try {
            Log.configure(System.getenv());
            var settings = Settings.from(System.getenv());
            LOG.info("Starting the Quorate agent, version {}", Version.NUMBER);
            var agent = new NodeAgent(settings);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(agent, settings), "stop"));
            LOG.info("node {} votes on {}", settings.node(), settings.address());
            Thread.currentThread().join();
        } catch (IllegalArgumentException | IOException e) {
            Log.printStartupError("quorate-agent: " + (e instanceof IOException ? e.toString() : e.getMessage()));
            System.exit(2);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(NodeAgent agent, Settings settings) {
        try {
            agent.end(settings.shutdownTimeout());
        } catch (IOException e) {
            LOG.error("not all that was halted goes on: {}", e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
