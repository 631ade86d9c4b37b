/**
 * Node keys, and the list of enrolled public keys that decides which hosts belong to a cluster. See
 * {@code docs/design/identity.md}.
 */
package io.rulemaker.transport.identity;
