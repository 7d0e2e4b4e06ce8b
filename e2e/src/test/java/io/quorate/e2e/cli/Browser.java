package io.quorate.e2e.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.e2e.fixture.Scene;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** Debian's Chromium, headless. Every screenshot goes to {@code target/screenshots}. */
final class Browser implements AutoCloseable {

    private static final File CHROMIUM = new File("/usr/bin/chromium");
    private static final File DRIVER = new File("/usr/bin/chromedriver");

    final ChromeDriver driver;

    Browser() {
        var options = new ChromeOptions().setBinary(CHROMIUM).addArguments("--headless", "--no-sandbox",
                "--disable-gpu", "--disable-quic", "--no-first-run", "--hide-scrollbars",
                "--disable-background-networking", "--disable-component-update", "--disable-sync",
                "--disable-dev-shm-usage",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost");
        options.setCapability("goog:loggingPrefs", Map.of("browser", "SEVERE"));
        driver = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
        emulate(1320, "light");
    }

    static void assumeInstalled() {
        assumeTrue(CHROMIUM.canExecute() && DRIVER.canExecute(),
                "The page is not tested: install Debian's packages chromium and chromium-driver");
    }

    void emulate(int width, String scheme) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 1000, "deviceScaleFactor", 1, "mobile", false));
        driver.executeCdpCommand("Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Waits until the element shows all of these texts. */
    void awaitText(String selector, String... texts) {
        Awaitility.await().pollInSameThread().atMost(Scene.PATIENCE).ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(driver.findElement(By.cssSelector(selector)).getText()).contains(texts));
    }

    long count(String selector) { return driver.findElements(By.cssSelector(selector)).size(); }

    void press(CharSequence... keys) { new Actions(driver).sendKeys(keys).perform(); }

    Object evaluate(String expression) { return driver.executeScript("return " + expression); }

    /** Presses Tab until the button with this key has the focus. */
    void tabTo(String key) {
        for (var left = 100; left > 0 && !key.equals(evaluate("document.activeElement.dataset.key")); left--) {
            press(Keys.TAB);
        }
        assertThat(evaluate("document.activeElement.dataset.key")).isEqualTo(key);
    }

    /** Also checks that nothing is wider than the window, and that the page has logged no error. */
    void screenshot(String name) throws IOException {
        Files.write(Files.createDirectories(Path.of("target/screenshots")).resolve(name + ".png"),
                driver.getScreenshotAs(OutputType.BYTES));
        assertThat(evaluate("document.documentElement.scrollWidth <= innerWidth")).as("%s fits the window", name)
                .isEqualTo(true);
        assertThat(driver.manage().logs().get("browser").getAll()).isEmpty();
    }

    @Override
    public void close() { driver.quit(); }
}
