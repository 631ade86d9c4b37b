/** Leader election: vote requests, promises, and the initial state of a new leader. */
@NullMarked
package io.rulemaker.membership.election;

import org.jspecify.annotations.NullMarked;
