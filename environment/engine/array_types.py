"""Static types of the arrays that compiled functions see, by number of dimensions and element type.

NumPy's own annotations give ``Any`` for an element. These protocols let mypy check both the element's type and the
number of indices. They are used only in annotations.
"""

from __future__ import annotations

from typing import Protocol, overload


class Array1[T](Protocol):
    """A one-dimensional array with elements of type T."""

    def __len__(self) -> int: ...
    def __getitem__(self, index: int, /) -> T: ...
    def __setitem__(self, index: int, value: T, /) -> None: ...


class Array2[T](Protocol):
    """A two-dimensional array with elements of type T. A single index gives a row."""

    @overload
    def __getitem__(self, index: int, /) -> Array1[T]: ...
    @overload
    def __getitem__(self, index: tuple[int, int], /) -> T: ...
    def __setitem__(self, index: tuple[int, int], value: T, /) -> None: ...


class Array3[T](Protocol):
    """A three-dimensional array with elements of type T. Two indices give a row."""

    @overload
    def __getitem__(self, index: tuple[int, int], /) -> Array1[T]: ...
    @overload
    def __getitem__(self, index: tuple[int, int, int], /) -> T: ...
    def __setitem__(self, index: tuple[int, int, int], value: T, /) -> None: ...


class Array4[T](Protocol):
    """A four-dimensional array with elements of type T. Three indices give a row."""

    @overload
    def __getitem__(self, index: tuple[int, int, int], /) -> Array1[T]: ...
    @overload
    def __getitem__(self, index: tuple[int, int, int, int], /) -> T: ...
    def __setitem__(self, index: tuple[int, int, int, int], value: T, /) -> None: ...


class Array5[T](Protocol):
    """A five-dimensional array with elements of type T. Four indices give a row."""

    def __getitem__(self, index: tuple[int, int, int, int], /) -> Array1[T]: ...
