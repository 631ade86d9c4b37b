/**
 * The inputs and outputs of a node of a live cluster: messages, commands of clients, and replies.
 * {@code docs/design/protocol.md} says what they are for; the packages below hold the state
 * machines.
 */
package io.rulemaker.membership;
