"""Uploaded pictures: conversion, metadata removal, thumbnails and previews."""
