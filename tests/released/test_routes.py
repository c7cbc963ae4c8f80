"""The web app keeps the routes and API endpoints of every release."""

from __future__ import annotations

from pathlib import Path

from starlette.routing import Route

from ceasefire.page.server.gate import AccessRules
from ceasefire.page.server.routes import application, load_endpoints

ROUTES = {
    ("POST", "/api/{name}"),
    ("GET", "/"),
    ("GET", "/index.html"),
    ("GET", "/ceasefire.html"),
    ("GET", "/exercise.html"),
    ("GET", "/ceasefire-exercise.html"),
    ("GET", "/colours.css"),
    ("GET", "/findings.html"),
    ("GET", "/paper.pdf"),
    ("GET", "/data/front.json"),
    ("GET", "/data/settings.json"),
    ("GET", "/briefing/{name}.html"),
    ("GET", "/results/{folder}/report/{file:path}"),
}
ENDPOINTS = """
run why next alone log framework check folders stored stored-run answer compare talks design exercise
exercise-estimates seat debrief ask
"""
"""The names under ``/api/``, except ``status``, which the server answers without the model."""


def test_released_routes_and_endpoints_still_exist(tmp_path: Path) -> None:
    routes = [route for route in application(tmp_path, AccessRules()).routes if isinstance(route, Route)]
    assert ROUTES - {(method, route.path) for route in routes for method in route.methods or ()} == set()
    assert set(ENDPOINTS.split()) - set(load_endpoints(tmp_path, lambda done, total: None)) == set()
