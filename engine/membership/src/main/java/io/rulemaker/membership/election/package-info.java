/** Leader election: vote requests, promises, and the initial state of a new leader. */
package io.rulemaker.membership.election;
