// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.lang.ref.Cleaner;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;

/** The calls that create a thread, or that run a task on threads that the whole JVM shares. */
final class ThreadCreation extends DescribedPredicate<JavaAccess<?>> {
  private static final DescribedPredicate<JavaClass> FUTURES =
      belongToAnyOf(CompletionStage.class, CompletableFuture.class);
  private static final DescribedPredicate<JavaClass> THREAD_OWNERS =
      belongToAnyOf(Executors.class, ForkJoinPool.class, Timer.class, Cleaner.class);

  ThreadCreation() {
    super("creates a thread or uses the JVM's shared threads");
  }

  @Override
  public boolean test(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    String name = access.getName();
    if (owner.isAssignableTo(Thread.class)) {
      return name.matches("<init>|ofPlatform|ofVirtual|startVirtualThread");
    }
    if (FUTURES.test(owner)) {
      return name.matches("delayedExecutor|defaultExecutor|orTimeout|completeOnTimeout")
          || (name.endsWith("Async") && !access.getTarget().getFullName().endsWith(".Executor)"));
    }
    return THREAD_OWNERS.test(owner)
        || (name.equals("<init>")
            && owner.getName().matches(".*(ThreadPoolExecutor|EventLoopGroup)"))
        || (name.startsWith("parallel") && owner.getPackageName().startsWith("java."));
  }
}
