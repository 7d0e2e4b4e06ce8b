package io.quorate.agent;

import io.quorate.log.Log;
import io.quorate.version.Version;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of the agent process. */
public final class Main {

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    /** Runs until the process receives SIGTERM. The environment variables {@code QUORATE_*} configure it. */
    public static void main(String[] args) {
        try {
            Log.configure(System.getenv());
            var settings = Settings.from(System.getenv());
            LOG.info("Starting the Quorate agent, version {}", Version.NUMBER);
            var agent = new NodeAgent(settings);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(agent, settings), "shutdown"));
            LOG.info("The agent of node {} is listening for vote packets on UDP address {}", settings.node(),
                    settings.address());
            Thread.currentThread().join();
        } catch (IllegalArgumentException | IOException e) {
            Log.printStartupError(
                    "quorate-agent: Cannot start: " + (e instanceof IOException ? e.toString() : e.getMessage()));
            System.exit(2);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void shutDown(NodeAgent agent, Settings settings) {
        try {
            agent.shutDown(settings.shutdownTimeout());
        } catch (IOException e) {
            LOG.error(
                    "Cannot shut down the agent in order; pods whose permits expire stay frozen until an agent renews them: {}",
                    e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
