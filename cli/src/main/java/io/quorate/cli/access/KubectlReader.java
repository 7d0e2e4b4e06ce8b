package io.quorate.cli.access;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.model.OperatorView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads the groups through kubectl. A new JVM needs several times as long to set up a client and a TLS connection as kubectl needs for
 * its whole request. This is only a shortcut: if it fails, the caller repeats the request with the client, which explains the error.
 * It uses small records without annotations, because inspecting the client's classes would cost as much again.
 */
public record KubectlReader(Kubeconfig kubeconfig) {

    record GroupList(List<Group> items) {}

    record Group(Metadata metadata, Spec spec, ResourceGroupStatus status) {}

    record Metadata(String namespace, String name, Long generation) {}

    record Spec(RunPolicy run) {}

    record Lease(Holder spec) {}

    record Holder(String holderIdentity, String renewTime) {}

    public Optional<ClusterView> read(Namespaces scope, LeaderLease lease) {
        try {
            var groups = list(scope);
            var leader = start(List.of(
                    "--raw=/apis/coordination.k8s.io/v1/namespaces/" + lease.namespace() + "/leases/" + lease.name()));
            var mapper = mapper();
            // Jackson inspects the records while kubectl waits for the API server.
            var groupReader = mapper.readerFor(GroupList.class);
            var leaseReader = mapper.readerFor(Lease.class);
            var views = views(groupReader.readValue(output(groups)));
            return Optional.of(new ClusterView(operator(leader, leaseReader, lease), views));
        } catch (IOException | DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Returns no groups if they cannot be read. */
    public List<GroupView> groups(Namespaces scope) {
        try {
            var groups = list(scope);
            return views(mapper().readValue(output(groups), GroupList.class));
        } catch (IOException _) {
            return List.of();
        }
    }

    private static ObjectMapper mapper() {
        return JsonMapper.builder().disable(MapperFeature.USE_ANNOTATIONS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    }

    private static List<GroupView> views(GroupList list) {
        return GroupView.orEmpty(list.items()).stream()
                .map(group -> GroupView.of(group.metadata().namespace(), group.metadata().name(),
                        group.metadata().generation(),
                        Optional.ofNullable(group.spec()).map(Spec::run), group.status(), Optional.empty()))
                .toList();
    }

    private static OperatorView operator(Process kubectl, ObjectReader reader, LeaderLease lease) throws IOException {
        try {
            var holder = Objects.requireNonNullElse(reader.<Lease>readValue(output(kubectl)).spec(),
                    new Holder(null, null));
            return OperatorView.of(lease.namespace(), holder.holderIdentity(),
                    Optional.ofNullable(holder.renewTime()).map(Instant::parse), Instant.now());
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("Error from server (Forbidden)")) {
                return OperatorView.UNKNOWN;
            }
            if (String.valueOf(e.getMessage()).contains("Error from server (NotFound)")) {
                return OperatorView.withoutLease(lease.namespace(), lease.name());
            }
            throw e;
        }
    }

    /** A raw request needs no API discovery, but only kubectl knows the namespace of the context. */
    private Process list(Namespaces scope) throws IOException {
        var path = scope.all() ? Optional.of("") : scope.given().map(name -> "namespaces/" + name + "/");
        return start(path.map(prefix -> List.of("--raw=/apis/quorate.io/v1alpha1/" + prefix + "resourcegroups"))
                .orElse(List.of("resourcegroups.v1alpha1.quorate.io", "--output=json")));
    }

    /** kubectl cannot tell a dead API server from a slow one. The client can, so the timeout is short. */
    private Process start(List<String> arguments) throws IOException {
        var command = new ArrayList<>(List.of("kubectl", "get", "--request-timeout=3s"));
        command.addAll(arguments);
        kubeconfig.file().ifPresent(file -> command.add("--kubeconfig=" + file));
        kubeconfig.context().ifPresent(context -> command.add("--context=" + context));
        var process = new ProcessBuilder(command).start();
        process.getOutputStream().close();
        return process;
    }

    /** @throws IOException with kubectl's errors, if it has failed */
    private static byte[] output(Process kubectl) throws IOException {
        var bytes = kubectl.getInputStream().readAllBytes();
        var errors = new String(kubectl.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (kubectl.waitFor() != 0) {
                throw new IOException(errors);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return bytes;
    }
}
