/** Helpers that any scheduler phase can use to request actions, orderings and fencing. */
package io.rulemaker.scheduler.request;
