package io.quorate.core.state;

import io.quorate.core.record.GroupRecord;
import java.util.List;

/** The group record as it was found. */
public sealed interface Recorded {

    /**
     * There is none.
     *
     * @param owners those that the last one had, as the group's status tells; empty if it tells of none
     */
    record Absent(List<String> owners) implements Recorded {

        public Absent {
            owners = List.copyOf(owners);
        }

        public Absent() {
            this(List.of());
        }
    }

    /**
     * There is one, of this group.
     *
     * @param kept whether its own finalizer still keeps it from being collected
     */
    record Present(GroupRecord record, boolean kept) implements Recorded {}

    /**
     * There is one that cannot be understood, or that is another group's, or so it is with the record of a node that
     * matters to the group: nothing is done on top of it.
     */
    record Unreadable(String why) implements Recorded {

        /** What a person can do about it. */
        public static final String REMEDY = "Restore the record as it was. Or, once all pods of the group have"
                + " stopped, remove the record's finalizer and delete the record.";
    }
}
