package io.quorate.e2e.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import java.util.List;
import org.junit.jupiter.api.Test;

@OnCluster
class TwoNodesWarningTest {

    @Test
    void kubectl_warns_only_about_a_group_that_needs_both_of_its_two_nodes(Scene scene) {
        assertThat(apply(scene, "{nodes: [a, b]}", false)).contains("created");
        assertThatThrownBy(() -> apply(scene, "{nodes: [a, b]}", true)).hasMessageContainingAll(
                "stops when either of them is lost", "spec.quorum.voters", "spec.quorum.witness");

        assertThat(List.of("{nodes: [a, b, c]}", "{nodes: [a, b], quorum: {voters: [c]}}",
                "{nodes: [a, b], quorum: {witness: ControlPlane}}",
                "{nodes: [a, b], quorum: {rule: AtLeastOne}}"))
                .allSatisfy(spec -> assertThat(apply(scene, spec, true)).contains("created"));
    }

    private static String apply(Scene scene, String spec, boolean warningsAsErrors) {
        return scene.kubectl("apply", "--dry-run=server", "--warnings-as-errors=" + warningsAsErrors, "-f",
                scene.file(
                        "apiVersion: quorate.io/v1alpha1\nkind: ResourceGroup\nmetadata: {name: db}\nspec: " + spec));
    }
}
