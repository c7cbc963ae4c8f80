"""Entry point of ``python -m ceasefire``."""

from ceasefire import main

if __name__ == "__main__":
    main()
