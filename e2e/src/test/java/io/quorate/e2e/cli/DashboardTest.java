package io.quorate.e2e.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.model.ClusterView;
import io.quorate.cli.model.OperatorView;
import io.quorate.cli.web.PageContent;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The page in a real browser. */
@OnOwnCluster
@Sharded
class DashboardTest {

    private static final String HOSTILE = "</script><img src=x onerror='document.title=1'><!-- @SCRIPT@";

    @BeforeAll
    static void requireChromium() { Browser.assumeInstalled(); }

    @Test
    void the_page_follows_a_failover_and_works_by_keyboard(ControlPlane plane, @TempDir Path dir) throws IOException {
        var log = plane.log("dashboard");
        try (var shop = new Shop(plane); var browser = new Browser()) {
            var command = ChildProcess.start("dashboard", Cli.command("dashboard", "-A"),
                    Map.of("KUBECONFIG", plane.adminKubeconfig().toString()), log);
            try {
                Shop.until(() -> Files.readString(log).contains("Ctrl-C"));
                browser.driver.get(Files.readAllLines(log).getFirst().replace("Open ", ""));
                browser.awaitText("#groups", "orders-db", "active", "next", "no room");
                browser.awaitText("#freshness", "Live");

                browser.tabTo("node w1");
                browser.press(Keys.ENTER);
                browser.awaitText("dialog", "If w1 is lost", "moves to w2", "stays down");
                browser.screenshot("loss");
                browser.press(Keys.ESCAPE);

                assertThat(Cli.run(plane.adminKubeconfig(), "move scheduler -n shop --to w5").exitCode()).isZero();
                shop.loseBroker();
                browser.awaitText("#cases", "broker", "confirm-stopped w4 --boot-id " + shop.nodes.get("w4").bootId());
                assertThat(browser.evaluate("document.activeElement.dataset.key")).as("the focus after updates")
                        .isEqualTo("node w1");
                browser.screenshot("stalled");
                assertThat(Cli
                        .run(plane.adminKubeconfig(), "confirm-stopped w4 --boot-id " + shop.nodes.get("w4").bootId())
                        .exitCode()).isZero();
                browser.awaitText("#moves", "Failover w4 → w5", "proof: Attested");
                Shop.until(() -> browser.count("#moves .start") == 2);
                assertThat(browser.evaluate(
                        "performance.getEntriesByType('resource').every(entry => entry.name.startsWith(location.href))"))
                        .isEqualTo(true);
            } finally {
                command.kill();
            }
            browser.awaitText("#warnings", "has stopped, so this page is out of date");

            var file = dir.resolve("page.html");
            assertThat(Cli.run(plane.adminKubeconfig(), "dashboard -A --output " + file).exitCode()).isZero();
            browser.driver.get(file.toUri().toString());
            browser.awaitText("#freshness", "Snapshot of");
            browser.tabTo("node w1");
            browser.press(Keys.SPACE);
            browser.awaitText("dialog", "moves to w2");
        }
    }

    @Test
    void nine_nodes_are_a_matrix_and_a_list_on_a_narrow_screen(@TempDir Path dir) throws IOException {
        try (var browser = new Browser()) {
            open(browser, dir, 9, 7);
            assertThat(browser.count("thead .node")).isEqualTo(9);
            browser.screenshot("nine-light");
            browser.emulate(1320, "dark");
            browser.screenshot("nine-dark");
            browser.tabTo("row shop/broker");
            browser.press(Keys.ENTER);
            browser.awaitText("dialog", "confirm-stopped", "broker-0", "proof: SelfFenced");
            browser.screenshot("group-dark");
            browser.press(Keys.ESCAPE);
            browser.emulate(390, "light");
            Shop.until(() -> browser.count("td.owners") == 7);
            browser.screenshot("narrow-light");
            browser.emulate(390, "dark");
            browser.evaluate("scrollTo(0, 700)");
            browser.screenshot("narrow-dark");
        }
    }

    @Test
    void two_thousand_groups_are_paged_and_filtered_and_their_text_stays_text(@TempDir Path dir) throws IOException {
        try (var browser = new Browser()) {
            open(browser, dir, 1000, 2000);
            assertThat(browser.count("tbody tr")).isEqualTo(50);
            browser.screenshot("thousand");
            browser.driver.findElement(By.cssSelector("[data-key=Next]")).click();
            browser.awaitText("#pages", "51–100 of 2000");
            browser.press("/", "w1000");
            assertThat(browser.count("tbody tr")).isEqualTo(6);
            browser.press(Keys.ESCAPE);

            browser.driver.findElement(By.id("filter")).sendKeys(Keys.chord(Keys.CONTROL, "a"), "app-1999");
            browser.tabTo("row shop/app-1999");
            browser.press(Keys.ENTER);
            browser.awaitText("dialog", HOSTILE);
            assertThat(browser.count("img")).isZero();
            assertThat(browser.driver.getTitle()).contains("Quorate");
        }
    }

    private static void open(Browser browser, Path dir, int nodes, int groups) throws IOException {
        var content = new PageContent("production", Optional.empty(), () -> {
            throw new IllegalStateException("This page has no cluster.");
        });
        var cluster = ClusterView.of(OperatorView.UNKNOWN, IntStream.range(0, groups)
                .mapToObj(i -> SampleGroups.group(i, nodes, i == 1999 ? HOSTILE : "")).toList());
        browser.driver.get(Files.writeString(dir.resolve("page.html"), content.export(cluster)).toUri().toString());
        browser.awaitText("#groups", "broker");
    }
}
