"""A helper module with a variable."""

TICKETS = []


def next_ticket():
    TICKETS.append(len(TICKETS) + 1)
    return TICKETS[-1]
