package io.quorate.agents;

import io.quorate.core.spec.Declaration;
import java.util.List;

/** A group whose active node reports sustained packet loss to some of its other owners. */
public record LossyGroup(Declaration group, String node, List<String> peers) {
    public String message() {
        return "Votes between " + node + " and " + String.join(", ", peers)
                + " are lost or late again and again, so clients may be affected"
                + " too. The group stays while it keeps a majority. Check the network and CPU load of these nodes. If "
                + node
                + " is at fault, create a Relocation with spec.awayFrom: " + node + ".";
    }
}
