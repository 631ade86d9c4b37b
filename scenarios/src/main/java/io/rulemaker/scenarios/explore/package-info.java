/**
 * Random fault search. Each run is a replay whose steps are generated as it goes, in the syntax of
 * a scenario file, so that a failing run can be shrunk and saved as it is.
 */
package io.rulemaker.scenarios.explore;
