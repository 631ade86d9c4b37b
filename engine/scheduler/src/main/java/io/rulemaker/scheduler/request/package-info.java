/** Requests that any scheduler phase can make: actions, orderings and fencing. */
package io.rulemaker.scheduler.request;
