/** Orders actions and propagates the effects of orderings to their flags (chapter 07). */
package io.rulemaker.scheduler.order;
