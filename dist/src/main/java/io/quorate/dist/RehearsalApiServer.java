package io.quorate.dist;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.server.mock.crud.KubernetesCrudDispatcherException;
import io.fabric8.kubernetes.client.server.mock.crud.PatchHandler;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** fabric8's in-memory API server, with the few responses added that the operator needs to move a group. */
final class RehearsalApiServer extends KubernetesCrudDispatcher {

    private static final String ALL_PERMISSIONS = """
            {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview",
             "status": {"resourceRules": [{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}]}}""";
    private static final String AGENT_OF_NODE = """
            {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview",
             "status": {"authenticated": true, "audiences": ["quorate"], "user": {
               "username": "system:serviceaccount:quorate-system:quorate-agent",
               "extra": {"authentication.kubernetes.io/node-name": ["%s"]}}}}""";

    /** A field, because a logger that nothing refers to loses its level. */
    private static final Logger REQUEST_LOG = Logger.getLogger(MockWebServer.class.getName());

    private RehearsalApiServer() {
        super(List.of(CustomResourceDefinitionContext.fromCustomResourceType(ResourceGroup.class)));
    }

    /** Starts a server on the loopback address. It accepts a node's name as the token of that node's agent. */
    static KubernetesMockServer start() {
        REQUEST_LOG.setLevel(Level.WARNING);
        var server = new KubernetesMockServer(new Context(), new MockWebServer(),
                new HashMap<>(), new RehearsalApiServer(), true);
        server.init(InetAddress.ofLiteral("127.0.0.1"), 0);
        return server;
    }

    @Override
    public synchronized MockResponse dispatch(RecordedRequest request) {
        var path = request.getPath();
        if (path.endsWith("/selfsubjectrulesreviews")) {
            return ok(ALL_PERMISSIONS);
        }
        if (path.endsWith("/tokenreviews")) {
            return ok(AGENT_OF_NODE
                    .formatted(Serialization.unmarshal(request.getUtf8Body(), TokenReview.class).getSpec().getToken()));
        }
        if (path.contains("dryRun=")) {
            return request.getMethod().equals("POST") ? ok(gated(request.getUtf8Body())) : handleGet(path);
        }
        if (request.getMethod().equals("DELETE") && request.getUtf8Body().contains("\"gracePeriodSeconds\":0")) {
            return endGracePeriod(path);
        }
        var response = super.dispatch(request);
        // The base class responds to a deletion with the object as it was before.
        return request.getMethod().equals("DELETE") && response.code() == 200 ? handleGet(path) : response;
    }

    private static String gated(String pod) {
        return Serialization.asJson(new PodBuilder(Serialization.unmarshal(pod, Pod.class)).editSpec()
                .addNewSchedulingGate(Names.GATE).endSpec().build());
    }

    private MockResponse endGracePeriod(String path) {
        try {
            return new PatchHandler(this).handle(path, "application/merge-patch+json",
                    "{\"metadata\": {\"deletionGracePeriodSeconds\": 0}}");
        } catch (KubernetesCrudDispatcherException e) {
            return new MockResponse().setResponseCode(e.getCode()).setBody(e.toStatusBody());
        }
    }

    private static MockResponse ok(String body) { return new MockResponse().setResponseCode(200).setBody(body); }
}
