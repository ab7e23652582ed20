// SPDX-License-Identifier: Apache-2.0

/*
 * Reports why the page cannot run. If scripts are blocked, the message that index.html contains stays visible. This
 * script uses old syntax so that it also runs in outdated browsers.
 */
(function () {
  var message = document.getElementById("unstarted");

  function fail(reason) {
    if (message.className !== "failed") {
      message.className = "failed";
      message.textContent = reason;
    }
  }

  message.textContent = "Loading the simulator …";
  if (getComputedStyle(document.body).display !== "flex") {
    fail("This page cannot draw because the web server's Content-Security-Policy lacks 'unsafe-inline' in style-src.");
  }
  window.addEventListener("error", function (event) {
    // Browsers also report harmless conditions, such as a delayed ResizeObserver notification, without an error object.
    if (event.error) {
      var problem =
        document.documentElement.className === "started"
          ? "The simulation has stopped because of an error. Reload the page to start over. "
          : "This page could not start. It needs a browser from 2023 or later. ";
      fail(problem + event.message);
    }
  });
})();
