// SPDX-License-Identifier: Apache-2.0
package dev.hearsay;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The tests that import all classes with ArchUnit. As a suite, they run in the same JVM and share
 * one import, while the build's other JVMs run other tests.
 */
@Suite(failIfNoTests = false) // -Dgroups may select none of them.
@SelectPackages("dev.hearsay.architecture")
@SelectClasses(names = "dev.hearsay.conventions.RegexRulesTest")
final class ArchitectureTests {}
