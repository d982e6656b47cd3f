package local

// ForgetIndex makes the next Settle take each object for a changed one.
func (h *Host) ForgetIndex() {
	store := h.index.store
	h.index = index{}
	h.index.follow(store)
}
