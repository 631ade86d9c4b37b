package io.rulemaker.rules.place;

/**
 * A configured ticket constraint for one primitive that depends on the ticket, after expansion of
 * sets, tags and templates.
 *
 * @param constraint the constraint id
 * @param ticket the ticket
 * @param resource the primitive
 * @param promotable the promotable clone that contains the primitive, if the constraint names that
 *     clone; otherwise empty
 * @param role the role to which the constraint is limited
 * @param loss the action taken when the ticket is lost
 */
public record TicketConstraint(
    String constraint,
    String ticket,
    String resource,
    String promotable,
    RoleFilter role,
    LossPolicy loss) {}
