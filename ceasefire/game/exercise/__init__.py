"""The exercise: negotiate a treaty and its guarantee, live with both for three years, and read the debrief.

`facts` has its numbers, `parts` the content of its screens for the terminal and the web app, `content` the fields of
those parts, and `precomputed` the numbers that are stored for play without a server. `earlier` continues old games.
"""
