"""The public functions of Ceasefire. Import them from ``ceasefire``; commands and the web app call them too."""
