package io.rulemaker.scheduler.model;

/**
 * A live migration whose failure may have left a resource active on both nodes (ST-38, ST-39).
 *
 * @param failedOn the source if {@code migrate_to} failed, or the target if {@code migrate_from}
 *     did
 */
public record FailedMigration(Node source, Node target, Node failedOn) {}
