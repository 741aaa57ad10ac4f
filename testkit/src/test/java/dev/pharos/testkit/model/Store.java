package dev.pharos.testkit.model;

import dev.pharos.testkit.database.NacosTables;
import java.util.Optional;

/** Place where a node keeps its configurations. */
enum Store {
    DATA_FOLDER,
    NACOS_1_1,
    NACOS_2_2,
    NACOS_2_5,
    /** Has each row of the public namespace twice. */
    NACOS_3_0;

    Optional<NacosTables> tables() {
        return switch (this) {
            case DATA_FOLDER -> Optional.empty();
            case NACOS_1_1 -> Optional.of(NacosTables.V1_1_3);
            case NACOS_2_2 -> Optional.of(NacosTables.V2_1);
            case NACOS_2_5 -> Optional.of(NacosTables.V2_5_0);
            case NACOS_3_0 -> Optional.of(NacosTables.V2_5_1);
        };
    }

    /**
     * Returns whether the history has gray releases, and the type, description and tags of each
     * version. Tables before Nacos 2.5 have no columns for them.
     */
    boolean hasWholeHistory() {
        return tables().map(NacosTables::hasGray).orElse(true);
    }

    /** Returns the expression for the time that the Nacos of these tables gives a configuration. */
    String now() {
        return compareTo(NACOS_2_5) < 0 ? Database.NOW_OF_URL : "NOW()";
    }
}
