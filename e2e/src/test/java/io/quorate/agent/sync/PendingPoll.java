package io.quorate.agent.sync;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLSocketFactory;

/** Gives tests in other packages a request of the agent that no timeout ends. */
public final class PendingPoll {
    private PendingPoll() {}

    public static int send(URI url) throws IOException, ExecutionException, InterruptedException {
        try (var connection = new OperatorConnection((SSLSocketFactory) SSLSocketFactory.getDefault())) {
            return connection
                    .post(url, "token", "{}", new OperatorConnection.Timeouts(Duration.ofHours(1), Duration.ofHours(1)))
                    .get().status();
        }
    }
}
