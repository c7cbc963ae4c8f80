"""The web app and the Mesa dashboard.

The web app consists of the `article`, the screen `ask`, the `exercise` and further `tools`. `document` renders them
from ``templates/``, with the scripts and styles in ``site/``. `server` serves the result, and `export` writes it as
static files. `request` and `estimates` pass a visitor's settings to the library.

`mesa` assembles the Mesa dashboard from the parts in `dashboard`. Both products share `replay` and `theme`.
"""

from functools import partial

from packaging_support.names import submodule

__getattr__ = partial(submodule, __name__)
