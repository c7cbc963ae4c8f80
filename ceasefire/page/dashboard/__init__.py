"""The parts of the Mesa dashboard, which `page.mesa` assembles, and its server."""
