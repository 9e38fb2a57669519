"""What tests of all parts share: pytest plugins, servers, browsers and clocks, with their tests."""
