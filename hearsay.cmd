@echo off
rem SPDX-License-Identifier: Apache-2.0
rem Runs Hearsay from this checkout, building it first if the JAR is missing or older than the sources.
rem HEARSAY_OPTS: additional JVM options.
setlocal DisableDelayedExpansion
set "bin="
if not defined JAVA_HOME goto build
set "bin=%JAVA_HOME:"=%\bin\"

:build
"%bin%java.exe" -XX:TieredStopAtLevel=1 --source 25 "%~dp0.ci\lib\BuildIfStale.java" "%~dp0." %*
if %errorlevel% neq 0 goto failed

set "HEARSAY_HOME=%~dp0bootstrap\target"
rem CALL expands its line a second time. The extra percent sign leaves the arguments to that second pass.
call "%%~dp0dist\archive\src\hearsay.cmd" %%*
exit /b %errorlevel%

:failed
"%bin%javac.exe" --release 25 --version >nul 2>&1
if errorlevel 1 echo hearsay: install JDK 25 or newer, and set JAVA_HOME to its directory; JAVA_HOME is "%JAVA_HOME%" 1>&2
exit /b 2
