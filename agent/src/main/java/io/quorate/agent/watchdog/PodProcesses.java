package io.quorate.agent.watchdog;

import io.quorate.agent.freeze.Cgroup;
import io.quorate.agent.freeze.PermitStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** What the flush needs to know about the processes of a pod, and how it has them killed. */
record PodProcesses(PermitStore permits, Path cgroupRoot) {

    /** The first process, that of the sandbox, starts only after the agent has admitted the pod. */
    boolean hasStarted(String podUid) throws IOException {
        return permits.readAll().containsKey(podUid) && exist(podUid);
    }

    boolean exist(String podUid) throws IOException {
        var cgroup = Cgroup.find(cgroupRoot, Set.of(podUid)).get(podUid);
        return cgroup != null && cgroup.isPopulated();
    }

    /** The freezer then kills the pod, no agent thaws it again, and the operator replaces it. */
    void revokePermit(String podUid) throws IOException {
        var permit = permits.readAll().getOrDefault(podUid, Optional.empty()).filter(p -> !p.revoked());
        if (permit.isPresent()) {
            permits.renew(podUid, permit.get().asRevoked());
        }
    }
}
