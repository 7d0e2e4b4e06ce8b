package io.quorate.core.forecast;

import io.quorate.core.record.Allocation;
import io.quorate.core.state.ObservedNode;
import java.util.HashMap;
import java.util.Map;

/** A group that holds capacity on a node, and keeps the groups away that must not share a node with it. */
record Occupant(String node, Allocation allocation) {

    /** The same without its capacity. */
    Occupant weightless() {
        return new Occupant(node, new Allocation(allocation.group(), allocation.groupUid(), allocation.epoch(),
                Map.of(), allocation.apart()));
    }

    ObservedNode addTo(ObservedNode target) {
        return target.with(room(target, -1), target.record().map(record -> record.allot(allocation)));
    }

    ObservedNode removeFrom(ObservedNode target) {
        return target.with(room(target, 1), target.record().map(record -> record.withdraw(allocation.groupUid())));
    }

    private ObservedNode.Room room(ObservedNode target, int sign) {
        var room = target.room();
        var free = new HashMap<>(room.free());
        free.replaceAll((resource, amount) -> amount + sign * allocation.demand(resource));
        return room.withFree(free);
    }
}
