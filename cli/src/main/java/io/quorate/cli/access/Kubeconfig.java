package io.quorate.cli.access;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.quorate.port.client.KeepaliveClientFactory;
import io.quorate.port.objects.Unreadable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Which cluster to connect to, and as whom.
 *
 * @param file empty for the files that kubectl would use
 * @param context empty for the current context
 */
public record Kubeconfig(Optional<Path> file, Optional<String> context) {

    /** In an incident the API server may be slow, and the user can wait. */
    private static final int TIMEOUT_MILLIS = 60_000;
    /** The default of ten takes 20 s to report an address that refuses connections. The chart's Jobs, which have no context, keep it. */
    private static final int RETRIES = 3;

    public KubernetesClient connect() {
        file.filter(path -> !(Files.isRegularFile(path) && Files.isReadable(path))).ifPresent(path -> {
            throw new IllegalArgumentException(
                    "--kubeconfig " + path + ": cannot read the file; check its path and permissions");
        });
        var config = load();
        var current = Optional.ofNullable(config.getCurrentContext()).map(NamedContext::getName);
        if (context.isPresent() && !context.equals(current)) {
            throw new IllegalArgumentException("--context " + context.get()
                    + ": the kubeconfig has no such context; list the contexts with kubectl config get-contexts");
        }
        if (current.isEmpty() && file.isPresent()) {
            throw new IllegalArgumentException(
                    "--kubeconfig " + file.get() + ": the file has no current context; select one with --context");
        }
        // Outside a pod, the client would send its requests to the name that the API server has inside a cluster.
        if (current.isEmpty() && config.getMasterUrl().equals(Config.empty().getMasterUrl())
                && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
            throw new IllegalArgumentException(
                    "No cluster is configured; set KUBECONFIG, or select one with --kubeconfig or --context");
        }
        config.setConnectionTimeout(Math.toIntExact(KeepaliveClientFactory.DEAD_PEER_TIMEOUT.toMillis()));
        config.setRequestTimeout(TIMEOUT_MILLIS);
        if (current.isPresent()) {
            config.setRequestRetryBackoffLimit(RETRIES);
        }
        return new KubernetesClientBuilder().withConfig(config)
                .withHttpClientFactory(new KeepaliveClientFactory(Duration.ZERO))
                .withKubernetesSerialization(
                        new KubernetesSerialization(new ObjectMapper().registerModule(Unreadable.module()), false))
                .build();
    }

    private Config load() {
        try {
            return file.map(path -> Config.fromKubeconfig(context.orElse(null), path.toFile()))
                    .orElseGet(() -> Config.autoConfigure(context.orElse(null)));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("The kubeconfig" + file.map(path -> " " + path).orElse("")
                    + " is not valid; check it with kubectl config view", e);
        }
    }
}
