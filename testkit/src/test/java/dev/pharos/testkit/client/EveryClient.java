package dev.pharos.testkit.client;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests for clients of all generations. Each implementing class names its client with {@link
 * UnderTest}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
interface EveryClient {
    @Test
    @DisplayName("naming")
    default void registersSubscribesAndIsPushedChanges(ClientScenario scenario) {
        scenario.naming();
    }

    @Test
    @DisplayName("configuration")
    default void publishesListensAndRemoves(ClientScenario scenario) {
        scenario.configuration();
    }

    @Test
    @DisplayName("long messages")
    default void receivesLongListsAndConfigurations(ClientScenario scenario) {
        scenario.longMessages();
    }

    @Test
    @Thorough
    @DisplayName("close changes")
    default void receivesTheLastOfTwoQuickChanges(ClientScenario scenario) {
        scenario.closeChanges();
    }

    @Test
    @DisplayName("login")
    default void logsInWithoutAccounts(ClientScenario scenario) {
        scenario.login();
    }

    @Test
    @Thorough
    @DisplayName("kill")
    default void losesItsInstancesWhenKilled(ClientScenario scenario) {
        scenario.killedProvider();
    }

    /** Runs last, since the other tests need the node. */
    @Test
    @Thorough
    @DisplayName("restart")
    @Order(Integer.MAX_VALUE)
    default void reconnectsToARestartedNode(ClientScenario scenario) {
        scenario.restartedNode();
    }
}
