@echo off
rem SPDX-License-Identifier: Apache-2.0
rem Runs Hearsay from this checkout, building it first if the JAR is missing or older than the sources.
rem HEARSAY_OPTS: additional JVM options.
setlocal DisableDelayedExpansion
set "java=java.exe"
if not defined JAVA_HOME goto build
set "java=%JAVA_HOME:"=%\bin\java.exe"

:build
"%java%" -XX:TieredStopAtLevel=1 --source 21 "%~dp0.ci\lib\BuildIfStale.java" "%~dp0." %*
if %errorlevel% equ 2 exit /b 2
if %errorlevel% neq 0 goto noJdk

set "HEARSAY_HOME=%~dp0bootstrap\target"
rem CALL expands its line a second time. The extra percent sign leaves the arguments to that second pass.
call "%%~dp0dist\archive\src\hearsay.cmd" %%*
exit /b %errorlevel%

:noJdk
>&2 echo hearsay: requires JDK 21 or newer: install it, and set JAVA_HOME to its directory
exit /b 2
