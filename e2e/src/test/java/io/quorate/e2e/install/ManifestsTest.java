package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.Command;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests the directory {@code manifests}, which is for {@code kubectl apply -k}. */
@OnCluster
class ManifestsTest {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    /** Rewrite with {@code mvn -pl e2e -am test -Dtest=ManifestsTest -Dquorate.manifests.write=true}. */
    @Test
    void the_manifests_match_the_chart_with_default_values(ControlPlane plane) throws IOException {
        var rendered = HelmChart.template(plane, "--kube-version", "1.36.0", "--include-crds", "--no-hooks");
        var checkedIn = CHECKOUT.resolve("manifests/quorate.yaml");
        if (Boolean.getBoolean("quorate.manifests.write")) {
            Files.writeString(checkedIn, rendered);
        }

        assertThat(checkedIn).as("stale: run `mvn -pl e2e -am test -Dtest=ManifestsTest -Dquorate.manifests.write=true"
                + " -Dsurefire.failIfNoSpecifiedTests=false` and commit it").hasContent(rendered);
    }

    @Test
    @DisabledIfSystemProperty(named = "quorate.kubernetes", matches = "1\\.3[0-5]", disabledReason = "they are for 1.36 and newer")
    @Sharded
    void the_manifests_install_from_a_git_repository_with_a_custom_image(ControlPlane plane, @TempDir Path dir)
            throws IOException {
        var repository = Files.createDirectories(dir.resolve("repository/manifests"));
        try (var files = Files.newDirectoryStream(CHECKOUT.resolve("manifests"))) {
            for (var file : files) {
                Files.copy(file, repository.resolve(file.getFileName()));
            }
        }
        git(repository.getParent(), "init", "--quiet", "--initial-branch=main");
        git(repository, "add", ".");
        git(repository, "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--quiet", "--message=all");
        Files.writeString(dir.resolve("kustomization.yaml"), """
                resources: ["file://%s//manifests?ref=main"]
                images: [{name: quorate/operator, newName: registry.example.com/quorate, newTag: "7"}]
                # The shared cluster has this webhook with a URL, into which a Service cannot be merged.
                patches:
                - target: {kind: ValidatingWebhookConfiguration, name: quorate-drain}
                  patch: '[{"op": "replace", "path": "/metadata/name", "value": "quorate-drain-dry-run"}]'
                """.formatted(repository.getParent()));

        var rendered = plane.client().load(new ByteArrayInputStream(plane.kubectl("apply", "--dry-run=server",
                "--server-side", "--force-conflicts", "-o", "yaml", "-k", dir.toString())
                .getBytes(StandardCharsets.UTF_8))).items();

        assertThat(rendered).extracting(HasMetadata::getKind).contains("CustomResourceDefinition", "Namespace",
                "MutatingAdmissionPolicy");
        assertThat(rendered).filteredOn(Deployment.class::isInstance).singleElement().satisfies(d -> assertThat(
                ((Deployment) d).getSpec().getTemplate().getSpec().getContainers().getFirst().getImage())
                .isEqualTo("registry.example.com/quorate:7"));
    }

    private static void git(Path directory, String... arguments) {
        Command.run(Stream.concat(Stream.of("git", "-C", directory.toString()), Stream.of(arguments)).toList(),
                Map.of());
    }
}
