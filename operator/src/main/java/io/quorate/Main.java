package io.quorate;

import io.fabric8.kubernetes.client.Config;
import io.quorate.admission.DrainWebhook;
import io.quorate.admission.GateWebhook;
import io.quorate.admission.Webhook;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentServer;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.agents.AgentTokens;
import io.quorate.config.AgentSettings;
import io.quorate.config.Settings;
import io.quorate.log.Log;
import io.quorate.port.client.Connection;
import io.quorate.port.client.KeepaliveClientFactory;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.reconcile.DrainGuard;
import io.quorate.serving.RequestLimits;
import io.quorate.serving.TlsServer;
import io.quorate.version.Version;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operator's process. */
public final class Main {

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    /** Runs until it is told to stop; settings come from environment variables {@code QUORATE_*}. */
    public static void main(String[] args) throws InterruptedException {
        try {
            Log.configure(System.getenv());
            run(System.getenv());
        } catch (IllegalArgumentException e) {
            Log.printStartupError("quorate: " + e.getMessage());
            System.exit(2);
        }
    }

    private static void run(Map<String, String> env) throws InterruptedException {
        var settings = Settings.from(env);
        var port = Settings.port(env);
        var webhookPort = Settings.webhookPort(env);
        var webhookNames = Settings.webhooks(env);
        var agents = AgentSettings.from(env, settings.namespace());
        LOG.info("Starting the Quorate operator, version {}", Version.NUMBER);

        RequestLimits.configureProcess();
        HeapLimiter.start();
        var clock = Clock.systemUTC();
        var client = Connection.to(Config.autoConfigure(null)).build();
        KeepaliveClientFactory.limitation().ifPresent(why -> LOG.warn(
                "Cannot load Netty's epoll library, so a dead API server is noticed late; make /tmp writable and executable: {}",
                why));
        var api = new KubernetesApi(client, settings.namespace());
        var webhooks = new ArrayList<Webhook>();
        if (webhookNames.contains("gate")) {
            webhooks.add(GateWebhook
                    .of(() -> agents.filter(a -> !a.leaving()).isPresent() && AgentCsiDriver.isEnabled(api), api));
        }
        if (webhookNames.contains("drain")) {
            webhooks.add(DrainWebhook.of(new DrainGuard(api)::objection, api));
        }
        var webhook = webhookPort.map(p -> Webhook.serve(p, webhooks, api, clock));
        // Each operator begins with a book of its own, and believes nothing that an earlier one did.
        var watch = new LeadershipLoop(() -> new QuorateOperator(client, settings, clock,
                agents.map(a -> new AgentRegistry(AgentServer.groupKeys(api),
                        Optional.of(a.timing()).filter(_ -> !a.leaving())))));
        var tokens = new AgentTokens(api, settings.namespace(), clock);
        var desk = agents.map(a -> AgentServer.open(a.port(), a.host(),
                new AgentSyncHandler(() -> watch.operator().flatMap(QuorateOperator::agents), tokens::authenticate),
                settings.namespace(), api, api, clock));
        var probes = new Probes(port, watch,
                () -> webhook.filter(_ -> webhookNames.contains("gate")).map(TlsServer::hasCertificate).orElse(true),
                new MetricsPage(watch)::text);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            probes.close();
            watch.close();
            Stream.concat(webhook.stream(), desk.stream()).forEach(TlsServer::close);
        }, "stop"));
        watch.run();
    }
}
