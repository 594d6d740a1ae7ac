package com.example.billing;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves the application's HTTP resources at its root. */
@ApplicationPath("/")
public class HttpApi extends Application {}
