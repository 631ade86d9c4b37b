package io.rulemaker.rules.place;

import org.jspecify.annotations.NullMarked;

/**
 * Ranks the instances that can be promoted. Unlike a score for {@code RoleFilter.PROMOTED}, it
 * neither prevents a promotion nor permits one that the agent does not.
 *
 * @param resource the promotable clone, its bundle, or the cloned resource
 * @param node the node
 * @param score added to the promotion score when instances are compared; from -1000000 to 1000000
 * @param source the originating rule or policy, shown in explanations
 */
@NullMarked
public record PromotionPreference(String resource, String node, int score, String source) {}
