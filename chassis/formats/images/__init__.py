"""Uploaded pictures: conversion, scaling and metadata removal."""
